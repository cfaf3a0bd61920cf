import { sweepClosing } from './sweep.js';

sweepClosing(60, 900_000);
