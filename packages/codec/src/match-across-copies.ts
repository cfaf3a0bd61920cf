/**
 * Makes `instanceof type` accept the instances from every copy of this package in a process, such as its ES module and
 * CommonJS builds. Subclasses keep the ordinary test.
 */
export function matchAcrossCopies(type: { readonly prototype: Error }, name: string): void {
  const brand = Symbol.for(`@tikv-client/codec/${name}`);
  Object.defineProperty(type.prototype, brand, { value: true });
  Object.defineProperty(type, Symbol.hasInstance, {
    value(this: unknown, value: unknown): boolean {
      if (this !== type) return Function.prototype[Symbol.hasInstance].call(this, value);
      return typeof value === 'object' && value !== null && brand in value;
    },
  });
}
