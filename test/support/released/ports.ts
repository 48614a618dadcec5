import { freePort } from "../../../devnet/nodes/nodes";

/** Matches a port in a configuration file, as a setting or in an HTTP URL. */
const PORT = /(?<=\bport: |http:\/\/(?:127\.0\.0\.1|localhost):)\d+/g;

/** Gives each port in a fixture's configuration files a replacement that is free on this machine. */
export class Ports {
  /** @param replacements The ports whose replacements are already listening. */
  constructor(private readonly replacements: Map<number, number>) {}

  async replaceIn(text: string): Promise<string> {
    for (const port of (text.match(PORT) ?? []).map(Number)) {
      if (!this.replacements.has(port)) this.replacements.set(port, await freePort());
    }
    return text.replace(PORT, (port) => `${this.replacements.get(Number(port))}`);
  }
}
