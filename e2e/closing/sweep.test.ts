// @module-tag slow
import { sweepClosing } from './sweep.js';

sweepClosing(10);
