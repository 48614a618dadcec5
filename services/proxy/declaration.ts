import type { ServerDeclaration } from "../site/serviceDeclaration";
import { proxySection } from "./proxyConfig";

/** The reverse proxy runs apart from the supervisor. Its `portOffset` is that of `proxy.monitorPort`. */
export const PROXY = {
  name: "proxy",
  description: "run the reverse proxy (HAProxy), and obtain and renew its TLS certificates (lego)",
  settings: proxySection,
  portOffset: 9,
  store: {
    description:
      "The ACME account, and the certificates with their private keys. The proxy obtains new ones if they are lost.",
  },
} as const satisfies ServerDeclaration;
