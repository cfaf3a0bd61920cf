import ts from 'typescript';
import { isGenerated, isTest } from '../repository.js';
import type { Problem } from '../repository.js';
import { commentsOf, lineOf, walk } from '../source-facts.js';
import type { Source } from '../source-facts.js';

/*
 * The bans that oxlint cannot express. `.oxlintrc.json` has the others on time, randomness, the environment and the
 * console.
 *
 * Tests may use `setTimeout` only as a guard against hanging (its callback rejects, aborts, kills, destroys or throws),
 * and `systemClock.sleep` only in a loop that polls a condition.
 */

const rule = 'bans';

type Place = 'edge' | 'test' | 'core';

function placeOf(path: string): Place {
  if (/^(tools|examples)\//.test(path)) return isTestFile(path) ? 'test' : 'edge';
  if (path.startsWith('packages/runtime/src/system/')) return 'edge';
  if (/^packages\/[^/]+\/src\/cli\//.test(path) && !isTestFile(path)) return 'edge';
  if (/^packages\/[^/]+\/[^/]+\.config\.ts$/.test(path)) return 'edge';
  if (/^e2e\/([^/]+\/)*main\.ts$/.test(path) || /^e2e\/[^/]+\.config\.ts$/.test(path)) return 'edge';
  return isTest(path) ? 'test' : 'core';
}

function isTestFile(path: string): boolean {
  return /\.test\.tsx?$/.test(path);
}

/** Checks one file for all banned constructs. */
export function checkBans(source: Source): Problem[] {
  if (isGenerated(source.path)) return [];
  return [
    ...checkTime(source),
    ...checkDirectives(source),
    ...checkExports(source),
    ...checkBytes(source),
    ...checkTests(source),
  ];
}

function checkTime(source: Source): Problem[] {
  const place = placeOf(source.path);
  if (place === 'edge') return [];
  const problems: Problem[] = [];
  walk(source, (node) => {
    const message = dateProblem(node) ?? (place === 'test' ? (timerProblem(node) ?? sleepProblem(node)) : undefined);
    if (message !== undefined) problems.push({ rule, file: source.path, line: lineOf(source, node), message });
  });
  return problems;
}

function dateProblem(node: ts.Node): string | undefined {
  const readsClock = ts.isCallExpression(node) || (ts.isNewExpression(node) && (node.arguments?.length ?? 0) === 0);
  if (!readsClock || !ts.isIdentifier(node.expression) || node.expression.text !== 'Date') return undefined;
  return "new Date() belongs to runtime's system adapters, CLIs and tools: take a Clock";
}

function timerProblem(node: ts.Node): string | undefined {
  if (!ts.isCallExpression(node) || lastName(node.expression) !== 'setTimeout') return undefined;
  if (!/^(globalThis\.)?setTimeout$/.test(node.expression.getText()) || isHangGuard(node)) return undefined;
  return 'setTimeout belongs in a test only as a guard against hanging';
}

/**
 * Whether a `setTimeout` call is like `setTimeout(() => reject(...), ms)`, which fails a hanging test and has no effect
 * otherwise.
 */
function isHangGuard(call: ts.CallExpression): boolean {
  const [callback] = call.arguments;
  if (callback === undefined || !(ts.isArrowFunction(callback) || ts.isFunctionExpression(callback))) return false;
  let guards = false;
  const step = (inner: ts.Node): void => {
    if (ts.isThrowStatement(inner)) guards = true;
    if (ts.isCallExpression(inner)) {
      const { expression } = inner;
      const name = ts.isPropertyAccessExpression(expression) ? expression.name.text : expression.getText();
      if (/^(reject|abort|kill|destroy|fail)/.test(name)) guards = true;
    }
    ts.forEachChild(inner, step);
  };
  step(callback.body);
  return guards;
}

/** Reports `systemClock.sleep` outside a loop, because such a test waits for a fixed time and not for a condition. */
function sleepProblem(node: ts.Node): string | undefined {
  if (!ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression)) return undefined;
  const { expression, name } = node.expression;
  if (!ts.isIdentifier(expression) || expression.text !== 'systemClock' || name.text !== 'sleep') return undefined;
  if (node.getSourceFile().fileName.startsWith('packages/runtime/')) return undefined;
  let around: ts.Node = node.parent;
  for (; !ts.isFunctionLike(around) && !ts.isSourceFile(around); around = around.parent) {
    if (ts.isIterationStatement(around, false)) return undefined;
  }
  // A test's custom clock may delegate its `sleep` to the system clock.
  const member: ts.Node | undefined = ts.isMethodDeclaration(around) ? around : around.parent;
  if (member !== undefined && (ts.isMethodDeclaration(member) || ts.isPropertyAssignment(member))) {
    if (member.name.getText() === 'sleep') return undefined;
  }
  return 'a test waits for a condition in a loop, or moves a simulated clock; it does not sleep';
}

/** This file holds one public type, which needs `any` to keep released programs compiling. */
const mayDisableLint = 'packages/codec/src/owned-bytes.ts';

function checkDirectives(source: Source): Problem[] {
  // Collecting comments visits every token, so do it only if the file's text may contain a directive.
  if (source.path === mayDisableLint || !source.tree.text.includes('lint-disable')) return [];
  return commentsOf(source).flatMap(({ text, line }) => {
    const found = /(eslint|oxlint)-disable/.exec(text)?.[0];
    return found === undefined ? [] : { rule, file: source.path, line, message: `${found} switches the checks off` };
  });
}

/**
 * Bans `export *`, which hides what a package exports. The index files of kvproto and etcd-proto may use it for their
 * generated modules.
 */
function checkExports(source: Source): Problem[] {
  const problems: Problem[] = [];
  const isProtoIndex = /^packages\/(kvproto|etcd-proto)\/src\/index\.ts$/.test(source.path);
  for (const statement of source.tree.statements) {
    if (!ts.isExportDeclaration(statement) || statement.moduleSpecifier === undefined) continue;
    const clause = statement.exportClause;
    const isNamespace = clause !== undefined && ts.isNamespaceExport(clause);
    if ((clause === undefined && !isProtoIndex) || (isNamespace && !isProtoIndex)) {
      problems.push({
        rule,
        file: source.path,
        line: lineOf(source, statement),
        message: 'export * : name what is exported',
      });
    }
  }
  return problems;
}

/** The names that our sources typically give to byte arrays. */
const bytesName = /^(\w*(key|value|bytes|prefix|primary|frame|payload)|(start|end)key)$/i;

/**
 * Bans code that may share a byte array's memory by accident (see CONTRIBUTING.md).
 *
 * - `slice` returns a copy of a Uint8Array but a view of a Buffer, and a value typed as Uint8Array may be a Buffer.
 * - `new Uint8Array(other.buffer, …)` always creates a view. Only the `wire` package may do that.
 */
function checkBytes(source: Source): Problem[] {
  if (!/^packages\/(?!wire\/)[^/]+\/src\//.test(source.path) || isTest(source.path)) return [];
  const problems: Problem[] = [];
  const report = (node: ts.Node, message: string) =>
    problems.push({ rule, file: source.path, line: lineOf(source, node), message });
  walk(source, (node) => {
    if (ts.isCallExpression(node) && ts.isPropertyAccessExpression(node.expression)) {
      const { expression, name } = node.expression;
      if (name.text === 'slice' && bytesName.test(lastName(expression))) {
        report(node, 'slice of bytes: of a Buffer it is a view. Copy with `copyBytes` or `new Uint8Array(bytes)`');
      }
    } else if (ts.isNewExpression(node) && ts.isIdentifier(node.expression) && node.expression.text === 'Uint8Array') {
      const [first, ...rest] = node.arguments ?? [];
      if (rest.length > 0 && first !== undefined && lastName(first) === 'buffer') {
        report(node, 'a second array over the same memory: copy with `copyBytes` or `new Uint8Array(bytes)`');
      }
    }
  });
  return problems;
}

function lastName(node: ts.Expression): string {
  if (ts.isIdentifier(node)) return node.text;
  return ts.isPropertyAccessExpression(node) ? node.name.text : '';
}

const testFunctions = new Set(['test', 'it', 'describe', 'suite', 'bench']);

function checkTests(source: Source): Problem[] {
  if (!isTest(source.path) && !isTestFile(source.path)) return [];
  const problems: Problem[] = [];
  walk(source, (node) => {
    const isMember =
      ts.isPropertyAccessExpression(node) && /^(only|skip|todo|skipIf|runIf|fails)$/.test(node.name.text);
    if (isMember && testFunctions.has(rootOf(node))) {
      const message = `${node.getText(source.tree)}: tests are neither skipped nor singled out`;
      problems.push({ rule, file: source.path, line: lineOf(source, node), message });
    }
    if (!ts.isCallExpression(node) || !testFunctions.has(rootOf(node.expression))) return;
    for (const argument of node.arguments) {
      if (!ts.isObjectLiteralExpression(argument)) continue;
      const singled = argument.properties.find(
        (one) => one.name !== undefined && /^(only|skip|todo)$/.test(one.name.getText(source.tree)),
      );
      if (singled === undefined) continue;
      problems.push({
        rule,
        file: source.path,
        line: lineOf(source, singled),
        message: 'tests are neither skipped nor singled out',
      });
    }
  });
  return problems;
}

function rootOf(node: ts.Expression): string {
  if (ts.isIdentifier(node)) return node.text;
  if (ts.isPropertyAccessExpression(node) || ts.isCallExpression(node)) return rootOf(node.expression);
  return '';
}
