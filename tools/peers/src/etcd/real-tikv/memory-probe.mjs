// Preloaded into a server that runs with `--expose-gc`. It responds to each IPC message with the process's memory in
// bytes.
process.on('message', () => {
  const { rss } = process.memoryUsage();
  // The second collection frees what finalizers of the first have released.
  globalThis.gc();
  globalThis.gc();
  const { heapUsed, external } = process.memoryUsage();
  process.send({ resident: rss, peakResident: process.resourceUsage().maxRSS * 1024, live: heapUsed + external });
});
// The server must not outlive the runner.
process.on('disconnect', () => process.exit(1));
