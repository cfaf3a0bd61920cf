import type { ScriptArgs } from '@tikv-client/simulator';
import type { World } from './world.js';

/** Runs one command in the world and returns its output lines. */
type ScriptCommand = (world: World, args: ScriptArgs) => readonly string[];

export type CommandTable = Readonly<Record<string, ScriptCommand>>;
