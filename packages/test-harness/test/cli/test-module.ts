/** The source of a module whose tests pass if `--least` is at most 0. */
export function testModule(...ids: readonly string[]): string {
  const tests = ids.map(
    (id) => `{ id: '${id}', suite: 'own', title: 'its own', tags: [], needs: [], run: async (t) => {
      t.expect.equal(${id.endsWith('2') ? "values['plugin.own.least'] > 0" : 'false'}, false, 'least');
    } }`,
  );
  return `export const settings = {
    'plugin.own.least': { flag: '--least <n>', about: 'least', schema: { safeParse: (data) => ({ success: true, data: Number(data) }) }, fallback: 0 },
  };
  export const tests = (values) => [${tests.join(', ')}];\n`;
}
