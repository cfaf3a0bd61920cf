#!/usr/bin/env node
import { runProcess } from '@tikv-client/etcd-raft/internal';
import { runFrontEnd } from './run-front-end.js';

runProcess(runFrontEnd);
