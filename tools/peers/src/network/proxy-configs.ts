// The settings that `docs/proxies.md` recommends, with a short limit for old workers so that a reload ends their streams.

/** What a proxy serves. */
export interface Route {
  /** `127.0.0.1:PORT` */
  readonly listen: string;
  readonly members: readonly string[];
  /** The folder of `writeCertificates`, for mutual TLS on both sides. The members' name is then `localhost`. */
  readonly certificates?: string;
}

export function nginxConfig({ listen, members, certificates: at }: Route): string {
  const tls = `
    ssl_certificate ${at}/server.crt; ssl_certificate_key ${at}/server.key;
    ssl_client_certificate ${at}/ca.crt; ssl_verify_client on;
    grpc_ssl_certificate ${at}/nameless.crt; grpc_ssl_certificate_key ${at}/nameless.key;
    grpc_ssl_trusted_certificate ${at}/ca.crt; grpc_ssl_verify on; grpc_ssl_name localhost;`;
  return `
daemon off; pid nginx.pid; error_log stderr notice; worker_shutdown_timeout 3s;
events { worker_connections 1000; }
http {
  access_log off;
  ${['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path temp;`).join(' ')}
  upstream etcd { ${members.map((member) => `server ${member} max_fails=0;`).join(' ')} keepalive 64; }
  server {
    listen ${listen} ${at === undefined ? '' : 'ssl'} http2; ${at === undefined ? '' : tls}
    client_max_body_size 0; client_body_timeout 1h; grpc_read_timeout 1h;
    location / { grpc_pass ${at === undefined ? 'grpc' : 'grpcs'}://etcd; }
  }
}
`;
}

/** In the mode `tcp`, TLS passes through. */
export function haproxyConfig({ listen, members, certificates: at }: Route, mode: 'http' | 'tcp'): string {
  const protocol = (name: string): string => {
    if (mode === 'tcp') return '';
    return at === undefined ? 'proto h2' : `ssl crt ${at}/${name}.crt ca-file ${at}/ca.crt verify required alpn h2`;
  };
  return `
global
  maxconn 400
  hard-stop-after 3s
  ssl-load-extra-del-ext
listen etcd
  mode ${mode}
  bind ${listen} ${protocol('server')}
  balance roundrobin
  timeout connect 5s
  timeout client 1h
  timeout server 1h
  option redispatch 1
${members.map((member, place) => `  server m${place} ${member} ${protocol('nameless')}`).join('\n')}
`;
}
