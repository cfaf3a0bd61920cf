#!/usr/bin/env node
import { runProcess } from '@tikv-client/etcd-server/internal';
import { runFrontEnd } from './run-front-end.js';

runProcess(runFrontEnd);
