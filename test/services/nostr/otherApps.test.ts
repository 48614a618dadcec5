import { randomBytes } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import type { Event } from "nostr-tools/core";
import { unwrapEvent, wrapEvent } from "nostr-tools/nip17";
import { finalizeEvent } from "nostr-tools/pure";
import { Relay } from "nostr-tools/relay";
import { openChat, startChatRelay } from "../../support/scenes/chatScene";
import { temporaryFolder } from "../../support/temporaryFolder";
import { until } from "../../support/until";

describe("Nostr relay of a site: another app that has only the chat key and the URL", () => {
  let site: Awaited<ReturnType<typeof startChatRelay>>;
  let ada: Awaited<ReturnType<typeof openChat>>;
  let bob: typeof ada;
  let app: Relay;

  const signed = (kind: number, tags: string[][]) =>
    finalizeEvent({ kind, tags, content: "", created_at: Math.floor(Date.now() / 1_000) }, bob.secret);

  const rejectionOf = (event: Event): Promise<string | undefined> =>
    app.publish(event).then(
      () => undefined,
      ({ message }: Error) => message.split(":")[0],
    );

  function readInbox(): Promise<Event[]> {
    const events: Event[] = [];
    return new Promise((resolve) => {
      const subscription = app.subscribe([{ kinds: [1059], "#p": [bob.key] }], {
        onevent: (event) => events.push(event),
        oneose: () => {
          subscription.close();
          resolve(events);
        },
      });
    });
  }

  before(async () => {
    // The players write through a relay without tokens. Its database is then served as on a site.
    const folder = temporaryFolder("other-app-");
    const setup = await startChatRelay(folder);
    ada = await openChat(setup.origin);
    bob = await openChat(setup.origin);
    for (const player of [ada, bob]) await player.chat.bind(player.sign);
    const writer = await connect(setup.origin, ada.secret);
    await writer.publish(wrapEvent(ada.secret, { publicKey: bob.key }, "hello"));
    for (const part of [writer, ada, bob, setup]) await part.close();

    const tokenSecretFile = join(folder, "token-secret");
    writeFileSync(tokenSecretFile, randomBytes(32).toString("hex"), { mode: 0o600 });
    site = await startChatRelay(folder, undefined, tokenSecretFile);
    app = await connect(site.origin, bob.secret);
  });

  after(async () => {
    app.close();
    await site.close();
  });

  it("reads the player's messages", async () => {
    const wraps = await readInbox();
    expect(wraps.map((wrap) => unwrapEvent(wrap, bob.secret).content)).to.deep.equal(["hello"]);
  });

  it("can neither send a message, nor publish a relay list, nor delete a message", async () => {
    const [stored] = await readInbox();
    const message = wrapEvent(bob.secret, { publicKey: ada.key }, "hi");
    const relayList = signed(10_050, [["relay", app.url]]);
    const deletion = signed(5, [["e", stored!.id]]);
    for (const event of [message, relayList, deletion]) expect(await rejectionOf(event)).to.equal("restricted");
    expect(await readInbox()).to.have.lengthOf(1);
  });
});

async function connect(origin: string, secret: Uint8Array): Promise<Relay> {
  const relay = new Relay(`${origin.replace("http", "ws")}/nostr`);
  let isChallenged = false;
  const sign: NonNullable<Relay["onauth"]> = async (template) => {
    isChallenged = true;
    return finalizeEvent(template, secret);
  };
  relay.onauth = sign;
  await relay.connect();
  await until("the relay has sent its challenge", () => isChallenged);
  await relay.auth(sign);
  return relay;
}
