import { inspect } from "node:util";
import { expect } from "chai";
import * as z from "zod";
import { httpUrl, publicHttpUrl } from "../../relayer/config/valueSchemas";
import { RpcClient } from "../../runtime/chain/endpoints/rpc";
import { parseSettings } from "../../runtime/config/settings";
import { proxyFor } from "../../runtime/http/outbound/outboundProxy";
import { withoutCredentials } from "../../runtime/secretUrl";
import { SignerClient } from "../../runtime/signers/signerClient";
import { SignerTls } from "../../runtime/signers/signerTls";
import { parseUrl } from "../../tasks/parseValues";
import { errorOf } from "../support/expectError";

const SCHEMA = z.strictObject({ url: httpUrl.optional(), publicUrl: publicHttpUrl.optional() });

/** Returns everything that could be printed about the error that `action` throws. */
async function printedBy(action: () => unknown): Promise<string> {
  const error = await errorOf((async () => action())(), Error);
  return `${error.message} ${inspect(error, { depth: 9 })}`;
}

describe("URLs with secrets", () => {
  const AMBIGUOUS = ["/hunter2", "12?hunter2", "12#hunter2", "a@hunter2/b", "\\hunter2", "hunter2%"].map(
    (password) => `https://ada:${password}@node.example/`,
  );
  const READERS: Record<string, (url: string) => unknown> = {
    "a configuration file": (url) => parseSettings(SCHEMA, JSON.stringify({ url })),
    "an RPC client": (url) => new RpcClient(url, 1_000),
    "a remote signer": (url) => new SignerClient(url, 1_000, new SignerTls(url)),
    "the outbound proxy": (url) => proxyFor(new URL("https://node.example"), { https_proxy: url }),
    "a task": (url) => parseUrl("rpc-urls", url),
  };
  for (const [reader, read] of Object.entries(READERS)) {
    it(`are rejected by ${reader} with advice and without the secret if they are ambiguous`, async () => {
      for (const url of AMBIGUOUS) {
        expect(await printedBy(() => read(url)), url)
          .to.contain("%2F")
          .and.not.to.contain("hunter2");
      }
      read("https://ada:%2Fhunter2%40@node.example/v3/key?key=a%23");
    });
  }

  it("are not quoted by a task if their scheme is missing", async () => {
    expect(await printedBy(() => parseUrl("rpc-urls", "node.example/v3/hunter2"))).not.to.contain("hunter2");
  });

  it("are rejected in a setting that is published", async () => {
    const printed = await printedBy(() => parseSettings(SCHEMA, "publicUrl: https://ada:hunter2@relayer.example"));
    expect(printed).to.contain("publicUrl").and.not.to.contain("hunter2");
  });

  for (const [mistake, text] of [
    ["an unclosed quote", 'url: "https://ada:hunter2@node.example'],
    ["a wrong indentation in the next line", "url: https://ada:hunter2@node.example\n  other: 1"],
    ["a duplicate key", "url: https://node.example/hunter2\nurl: https://node.example/hunter2"],
    ["a comma in a flow mapping", "{ url: https://ada:a,hunter2@node.example }"],
    ["an unknown alias", "url: *hunter2"],
  ] as const) {
    it(`are not quoted if the file has ${mistake}`, async () => {
      expect(await printedBy(() => parseSettings(SCHEMA, text))).not.to.contain("hunter2");
    });
  }

  it("are removed from a library's message even if they are ambiguous or contain quotes", () => {
    const quoted = ["postgres://ada:a'hunter2@db/games", "https://ada:<hunter2>@node.example"];
    for (const url of [...AMBIGUOUS, ...quoted]) {
      expect(withoutCredentials(`cannot reach "${url}" now`), url).to.match(/^cannot reach "[^"]+" now$/);
      expect(withoutCredentials(url), url).not.to.match(/hunter2|ada/);
    }
  });
});
