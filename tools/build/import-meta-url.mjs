// bundle.mjs injects this into CommonJS files that use `import.meta.url`.
export const importMetaUrl = /* @__PURE__ */ (() => require('node:url').pathToFileURL(__filename).href)();
