import { fileURLToPath } from 'node:url';
import { beforeAll, expect, test } from 'vitest';
import { typeRemovals } from './type-removals.js';

const cases: [name: string, before: string, after: string, removed: string[]][] = [
  ['an export', 'export const a: 1; export const b: 1;', 'export const a: 1;', ['b']],
  ['the export keyword', 'export interface A {}', 'interface A {}', ['A']],
  ['the value of a class', 'export class A {}', 'export interface A {}', ['A']],
  ['a method', 'export class A { a(): void; b(): void }', 'export class A { a(): void }', ['A.b']],
  ['a static member', 'export class A { static a: 1 }', 'export class A {}', ['A.a']],
  ['a public member', 'export class A { a: 1 }', 'export class A { private a }', ['A.a']],
  ['a public constructor', 'export class A {}', 'export class A { private constructor() }', ['A.constructor()']],
  ['a base type', 'interface B { b: 1 } export interface A extends B {}', 'export interface A {}', ['A.b']],
  ['a parameter', 'export function f(a: 1, b?: 2): void', 'export function f(a: 1): void', ['f(argument 2)']],
  ['a union member', "export type A = 'a' | 'b'", "export type A = 'a'", ['A = b']],
  ['nothing by indentation in a literal', 'export type A = `a\n b`', 'export type A = `a\n    b`', []],
  [
    'nothing when a union with a boolean discriminant gains a field',
    'export type A = { ok: true } | { ok: false }',
    'export type A = ({ ok: true } | { ok: false }) & { more: 1 }',
    [],
  ],
  ['an object input', 'export type A = string | Date', 'export type A = string', ['A = Date']],
  ['a primitive input', 'export type A = string | number', 'export type A = string', ['A = number']],
  [
    'an option of a type that is not exported',
    'interface O { a?: 1; nested?: { b?: 1; c?: 1 } } export function f(o?: O): void',
    'interface O { a?: 1; nested?: { b?: 1 } } export function f(o?: O): void',
    ['f(argument 1).nested.c'],
  ],
  [
    'a member of a result that is not exported',
    'interface R { a: 1; b: 1 } export function f(): Promise<R[]>',
    'interface Renamed { a: 1 } export function f(): Promise<Renamed[]>',
    ['f().b'],
  ],
  [
    'a variant',
    "export type A = { kind: 'a' } | { kind: 'b' } | { kind: 'c' }",
    "export type A = { kind: 'c' } | { kind: 'a' }",
    ['A.kind = b'],
  ],
  [
    'only what the closest overload lacks, when one is added in front',
    'export function f(o: { a: 1; b: 1; c: 1 }): void',
    'export function f(o: number): void; export function f(o: { a: 1; b: 1 }): void',
    ['f(argument 1).c'],
  ],
  [
    'nothing when an overload with a wider first parameter is added',
    'export function f(a: string[], o: { b: 1 }): 1',
    'export function f(a: string[] | number[], o: { c: 1 }): 2; export function f(a: string[], o: { b: 1 }): 1 | 3',
    [],
  ],
  [
    'nothing when a parameter becomes generic and still takes its old type',
    'export class A { f(a: string): void }',
    'export class A<K extends string | number[] = string> { f(a: K & string): void }',
    [],
  ],
  [
    'nothing by additions',
    "export type A = 'a'; export function f(a: A): void",
    "export type A = 'a' | 'b'; export function f(a: string, b?: 1): void; export const c: 1;",
    [],
  ],
  [
    'nothing by renaming a type that is not exported',
    'interface O { a: 1; next?: O } export function f<T extends O>(o: T): T',
    'interface P { a: 1; next?: P } export function f<U extends P>(p: U): U',
    [],
  ],
  [
    'nothing by moving a member to a base type',
    'export class A { a: 1; [Symbol.dispose](): void; private b }',
    'class B { a: 1; [Symbol.dispose](): void } export class A extends B {}',
    [],
  ],
  [
    'nothing by a rename with an alias',
    'export interface A { a: 1 }',
    'export interface B { a: 1 } export type A = B',
    [],
  ],
];

let removals: string[];
// One program for all cases: loading the standard library takes longer than comparing.
beforeAll(() => {
  const declarations = fileURLToPath(new URL('index.d.ts', import.meta.url));
  removals = typeRemovals(
    cases.map(([name, before, after]) => ({
      entry: { specifier: `${name}:`, declarations },
      before: `${before}\nexport {};`,
      after: `${after}\nexport {};`,
    })),
  );
});

test.for(cases)('removes %s', ([name, , , removed]) => {
  expect(removals.filter((line) => line.startsWith(`${name}: `))).toEqual(removed.map((path) => `${name}: ${path}`));
});
