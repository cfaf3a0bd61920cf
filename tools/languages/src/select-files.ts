export interface Selection {
  /** Checked by ruff. */
  readonly python: readonly string[];
  /** Python files that are not tests. Also checked by mypy. */
  readonly pythonSources: readonly string[];
  /** Checked by `go vet`. */
  readonly go: readonly string[];
}

/** Chooses the files to check. Paths are relative to the repository, with `/`. */
export function selectFiles(files: readonly string[], exempt: ReadonlySet<string>): Selection {
  const added = files.filter((file) => !exempt.has(file));
  const python = added.filter((file) => /\.pyi?$/.test(file));
  return {
    python,
    // Tests are recognized by their folder, because the harness has source modules whose names start with `test_`.
    pythonSources: python.filter((file) => !/(^|\/)(tests?|e2e)\//.test(file)),
    go: added.filter((file) => file.endsWith('.go')),
  };
}
