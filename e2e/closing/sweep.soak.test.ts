import { sweepClosing } from './sweep.js';

sweepClosing(Infinity, 900_000);
