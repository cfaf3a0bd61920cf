pmOnFail: ignore
# The suite never loads these, and sqlite3 would be compiled.
overrides:
  '@keyv/test-suite>@vitest/coverage-v8': '-'
  '@keyv/test-suite>sqlite3': '-'
  '@keyv/test-suite>vitest': '-'
