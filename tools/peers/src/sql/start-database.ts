// Starts a server for experiments and prints its address. Ctrl-C stops it.
// Usage: `npx tsx tools/peers/src/sql/start-database.ts mariadb|mysql [port]`
import { DatabaseServer } from './database-server.js';

const [product = 'mariadb', port] = process.argv.slice(2);
if (product !== 'mariadb' && product !== 'mysql') throw new RangeError(`mariadb or mysql, got ${product}`);
const server = await DatabaseServer.start({ product, port: port === undefined ? undefined : Number(port) });
process.stdout.write(`${server.url}\n`);
for (const signal of ['SIGINT', 'SIGTERM'] as const)
  process.once(signal, () => void server.stop().finally(() => process.exit(0)));
