import type { SqlServer } from '@tikv-client/sql-session';

export function openServer(schema: string, ...statements: readonly string[]): Promise<SqlServer>;
