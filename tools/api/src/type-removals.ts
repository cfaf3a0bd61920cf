import { dirname, join } from 'node:path';
import ts from 'typescript';
import { exportsOf, exportsOfFile, loadDeclarations, unionMembers } from './declarations.js';
import type { EntryPoint } from './entry-points.js';

export interface ChangedReport {
  readonly entry: Pick<EntryPoint, 'specifier' | 'declarations'>;
  readonly before: string;
  readonly after: string;
}

/**
 * Lists the API that is in the earlier reports and missing from the later reports, as `SPECIFIER Export.member.member`.
 */
export function typeRemovals(changes: readonly ChangedReport[]): string[] {
  if (changes.length === 0) return [];
  // Reports are placed in their package, where their imports resolve.
  const pathOf = (index: number, side: string): string =>
    join(dirname(changes[index]!.entry.declarations), `report-${index}-${side}.d.ts`);
  const files = changes.flatMap(({ before, after }, index) => [
    [pathOf(index, 'before'), before] as const,
    [pathOf(index, 'after'), after] as const,
  ]);
  const program = loadDeclarations([], new Map(files));
  return changes.flatMap(({ entry }, index) => {
    const comparison = new Comparison(program.getTypeChecker(), program.getSourceFile(pathOf(index, 'before'))!);
    return comparison
      .run(exportsOfFile(program, pathOf(index, 'before')), exportsOfFile(program, pathOf(index, 'after')))
      .map((path) => `${entry.specifier} ${path}`);
  });
}

/** Limits the walk, because generic methods can return ever larger instantiations of their own type. */
const maxDepth = 12;

/** `undefined` is left out: a member that becomes required on a result is not a removal. */
const primitives =
  ts.TypeFlags.StringLike | ts.TypeFlags.NumberLike | ts.TypeFlags.BigIntLike | ts.TypeFlags.BooleanLike;

/**
 * Walks two versions of a module in step, by structure and not by name. Renaming a type that is not exported, or moving
 * a member to a base type, is therefore not a removal. The walk is breadth first, so each removal is reported by its
 * shortest path.
 */
class Comparison {
  readonly #checker: ts.TypeChecker;
  readonly #oldReport: ts.SourceFile;
  readonly #removed = new Set<string>();
  readonly #seen = new Map<ts.Type, Set<ts.Type>>();
  readonly #walked = new Map<ts.Type, Set<ts.Type>>();
  readonly #queue: { path: string; before: ts.Type; after: ts.Type; depth: number }[] = [];
  #depth = 0;

  constructor(checker: ts.TypeChecker, oldReport: ts.SourceFile) {
    this.#checker = checker;
    this.#oldReport = oldReport;
  }

  run(before: Map<string, ts.Symbol>, after: Map<string, ts.Symbol>): string[] {
    this.#compareExports('', before, after);
    for (const { path, before: oldType, after: newType, depth } of this.#queue) {
      this.#depth = depth;
      this.#compareTypes(path, oldType, newType);
    }
    return [...this.#removed];
  }

  #compareExports(prefix: string, before: Map<string, ts.Symbol>, after: Map<string, ts.Symbol>): void {
    const checker = this.#checker;
    for (const [name, oldSymbol] of before) {
      const path = prefix + name;
      const newSymbol = after.get(name);
      const meanings = [ts.SymbolFlags.Type, ts.SymbolFlags.Value].filter((meaning) => oldSymbol.flags & meaning);
      // The target of a re-export is checked in its own package's report, and the old report's import of it may no
      // longer resolve.
      const isResolved = !checker.isUnknownSymbol(oldSymbol);
      if (newSymbol === undefined || (isResolved && meanings.some((meaning) => !(newSymbol.flags & meaning)))) {
        this.#removed.add(path);
        continue;
      }
      if (oldSymbol === newSymbol) continue;
      if (oldSymbol.flags & ts.SymbolFlags.Module) {
        this.#compareExports(`${path}.`, exportsOf(checker, oldSymbol), exportsOf(checker, newSymbol));
      }
      if (oldSymbol.flags & ts.SymbolFlags.Type) {
        this.#enqueue(path, checker.getDeclaredTypeOfSymbol(oldSymbol), checker.getDeclaredTypeOfSymbol(newSymbol));
      }
      if (oldSymbol.flags & ts.SymbolFlags.Value) {
        this.#enqueue(path, checker.getTypeOfSymbol(oldSymbol), checker.getTypeOfSymbol(newSymbol));
      }
    }
  }

  #enqueue(path: string, before: ts.Type, after: ts.Type): void {
    const seen = this.#seen.get(before) ?? new Set();
    if (before === after || seen.has(after) || this.#depth >= maxDepth) return;
    // Literal types are shared by unrelated declarations, and each declaration has to be reported.
    if (unionMembers(before).some((member) => !member.isLiteral()) || before.aliasSymbol !== undefined) {
      this.#seen.set(before, seen.add(after));
    }
    this.#queue.push({ path, before, after, depth: this.#depth + 1 });
  }

  #compareTypes(path: string, before: ts.Type, after: ts.Type): void {
    if (after.flags & (ts.TypeFlags.Any | ts.TypeFlags.Unknown)) return;
    const candidates = unionMembers(after).map((type) => this.#constraintOf(type));
    for (const member of unionMembers(before).map((type) => this.#constraintOf(type))) {
      if (candidates.includes(member)) continue;
      if (member.flags & primitives) {
        const isKept = candidates.some(
          (candidate) => this.#checker.isTypeAssignableTo(member, candidate) || isSameText(member, candidate),
        );
        const name = member.isStringLiteral() ? member.value : this.#checker.typeToString(member);
        if (!isKept) this.#removed.add(`${path} = ${name}`);
      } else if (member.isUnion()) {
        this.#enqueue(path, member, this.#constraintOf(after));
      } else if (isObject(member)) {
        const closest = this.#closest(member, candidates.flatMap(unionMembers).filter(isObject));
        if (closest === undefined) this.#removed.add(`${path} = ${this.#checker.typeToString(member)}`);
        else this.#compareObjects(path, member, closest);
      }
    }
  }

  #constraintOf(type: ts.Type): ts.Type {
    const isGeneric = type.flags & (ts.TypeFlags.TypeParameter | ts.TypeFlags.Intersection);
    return isGeneric ? (this.#checker.getBaseConstraintOfType(type) ?? type.getDefault() ?? type) : type;
  }

  /** The union member that corresponds to `type`: equal discriminants count most, then shared names. */
  #closest(type: ts.Type, candidates: readonly ts.Type[]): ts.Type | undefined {
    if (candidates.length <= 1) return candidates[0];
    const checker = this.#checker;
    const nameOf = (one: ts.Type): string | undefined => (one.aliasSymbol ?? one.getSymbol())?.name;
    const score = (candidate: ts.Type): number => {
      let points = nameOf(candidate) === nameOf(type) ? 1 : 0;
      if (checker.typeToString(candidate) === checker.typeToString(type)) points += 100;
      for (const property of type.getProperties()) {
        const other = candidate.getProperty(property.name);
        if (other === undefined) continue;
        const value = checker.getTypeOfSymbol(property);
        const isDiscriminant =
          (value.flags & ts.TypeFlags.BooleanLiteral) !== 0 || unionMembers(value).every((one) => one.isLiteral());
        points += isDiscriminant && value === checker.getTypeOfSymbol(other) ? 1000 : 1;
      }
      return points;
    };
    return candidates.toSorted((a, b) => score(b) - score(a))[0];
  }

  #compareObjects(path: string, before: ts.Type, after: ts.Type): void {
    const checker = this.#checker;
    if (isReference(before) && isReference(after) && this.#differOnlyInArguments(before.target, after.target)) {
      const newArguments = checker.getTypeArguments(after);
      for (const [index, type] of checker.getTypeArguments(before).entries()) {
        if (newArguments[index] !== undefined) this.#enqueue(path, type, newArguments[index]);
      }
      return;
    }
    const properties = new Map(after.getProperties().map((property) => [propertyName(property), property]));
    for (const property of before.getProperties().filter(isPublic)) {
      const name = propertyName(property);
      const kept = properties.get(name);
      if (kept === undefined || !isPublic(kept)) this.#removed.add(`${path}.${name}`);
      else if (this.#isOwn(property)) {
        this.#enqueue(`${path}.${name}`, checker.getTypeOfSymbol(property), checker.getTypeOfSymbol(kept));
      }
    }
    const [oldValues, newValues] = [before, after].map(
      (type) => type.getStringIndexType() ?? type.getNumberIndexType(),
    );
    if (oldValues !== undefined && newValues !== undefined) this.#enqueue(`${path}[]`, oldValues, newValues);
    this.#compareSignatures(`${path}()`, before.getCallSignatures(), after.getCallSignatures());
    this.#compareSignatures(`${path}.constructor()`, publicConstructors(before), publicConstructors(after));
  }

  /**
   * True for Promise, Array and types of other packages, and for generic types whose members have been compared in another
   * instantiation. Walking every instantiation takes exponential time.
   */
  #differOnlyInArguments(before: ts.Type, after: ts.Type): boolean {
    const walked = this.#walked.get(before) ?? new Set();
    if (before === after || walked.has(after)) return true;
    this.#walked.set(before, walked.add(after));
    return false;
  }

  #isOwn({ declarations }: ts.Symbol): boolean {
    return declarations?.some((node) => node.getSourceFile() === this.#oldReport) ?? true;
  }

  #compareSignatures(path: string, before: readonly ts.Signature[], after: readonly ts.Signature[]): void {
    const checker = this.#checker;
    for (const [index, signature] of before.entries()) {
      const text = checker.signatureToString(signature);
      const kept =
        after.find((other) => checker.signatureToString(other) === text) ??
        (after.length > before.length ? this.#closestOverload(signature, after) : after[index]);
      if (kept === undefined) {
        this.#removed.add(index === 0 ? path : `${path} overload ${index + 1}`);
        continue;
      }
      for (const [position, parameter] of signature.parameters.entries()) {
        const name = `${path.slice(0, -1)}argument ${position + 1})`;
        const other = kept.parameters[position];
        if (other === undefined) this.#removed.add(name);
        else this.#enqueue(name, checker.getTypeOfSymbol(parameter), checker.getTypeOfSymbol(other));
      }
      this.#enqueue(path, signature.getReturnType(), kept.getReturnType());
    }
  }

  /**
   * Finds the overload that replaces an old signature: the one whose parameters share the most members with it.
   * Positions cannot be compared, because an overload may be added anywhere.
   */
  #closestOverload(signature: ts.Signature, overloads: readonly ts.Signature[]): ts.Signature | undefined {
    const membersOf = ({ parameters }: ts.Signature): string[] =>
      parameters.flatMap((parameter, position) =>
        unionMembers(this.#constraintOf(this.#checker.getTypeOfSymbol(parameter)))
          .flatMap((type) =>
            isObject(type) ? type.getProperties().map(propertyName) : this.#checker.typeToString(type),
          )
          .map((name) => `${position} ${name}`),
      );
    const wanted = new Set(membersOf(signature));
    const shared = (overload: ts.Signature): number =>
      new Set(membersOf(overload).filter((name) => wanted.has(name))).size;
    const extra = (overload: ts.Signature): number =>
      Math.abs(overload.parameters.length - signature.parameters.length);
    return overloads.toSorted((a, b) => shared(b) - shared(a) || extra(a) - extra(b))[0];
  }
}

function isObject(type: ts.Type): boolean {
  return (type.flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection)) !== 0;
}

function isReference(type: ts.Type): type is ts.TypeReference {
  return (
    (type.flags & ts.TypeFlags.Object) !== 0 && ((type as ts.ObjectType).objectFlags & ts.ObjectFlags.Reference) !== 0
  );
}

function isPrivate(node: ts.Declaration | undefined): boolean {
  return node !== undefined && (ts.getCombinedModifierFlags(node) & ts.ModifierFlags.Private) !== 0;
}

function isPublic(property: ts.Symbol): boolean {
  return !/^(#|__#)/.test(property.name) && property.name !== 'prototype' && !isPrivate(property.valueDeclaration);
}

function publicConstructors(type: ts.Type): ts.Signature[] {
  return type.getConstructSignatures().filter(({ declaration }) => !isPrivate(declaration));
}

/** The compiler names a symbol-keyed property `__@name@ID`, with an ID that differs between declarations. */
function propertyName({ name }: ts.Symbol): string {
  return name.replace(/^__@(.*)@\d+$/, '[$1]');
}

/** API Extractor re-indents multi-line literals, so a report differs from the declaration that it was written from. */
function isSameText(before: ts.Type, after: ts.Type): boolean {
  const unindented = (text: string): string => text.replaceAll(/\n +/g, '\n');
  return before.isStringLiteral() && after.isStringLiteral() && unindented(before.value) === unindented(after.value);
}
