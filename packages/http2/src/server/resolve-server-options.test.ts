import { expect, onTestFinished, test, vi } from 'vitest';
import { resolveServerOptions } from './resolve-server-options.js';

const resolve = (tls: object) => resolveServerOptions({ address: '127.0.0.1:0', tls: { cert: 'c', key: 'k', ...tls } });

test.each([{ clientCA: 'a' }, { client_ca: 'a' }, { requestCert: true }])(
  'the TLS options %j are rejected, because the server would not request client certificates',
  (tls) => {
    expect(() => resolve(tls)).toThrow(`tls.${Object.keys(tls)[0]}: is not an option`);
  },
);

test.each([{ clientCa: 'a', requestCert: true }, { requestCert: false }])(
  'the TLS options %j cause only a warning',
  (tls) => {
    const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
    onTestFinished(() => warn.mockRestore());
    resolve(tls);
    expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('tls has no option requestCert'), {
      code: 'TIKV_UNKNOWN_OPTION',
    });
  },
);
