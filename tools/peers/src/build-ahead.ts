// Fills the cache with the slowest builds of the default jobs, so that `.ci/run` can make them beside other work.
// A job builds whatever is missing here.
import { buildEtcd, buildGo, buildJava, buildPython, installNode } from './runner/toolchains.js';

buildEtcd();
buildGo('tikv/go');
buildGo('tikv/go', 'newest');
buildGo('grpc/go');
buildJava('tikv/java');
buildJava('etcd/jetcd');
buildPython('tikv/python');
installNode('newest');
