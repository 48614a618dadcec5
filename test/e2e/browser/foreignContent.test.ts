import { expect } from "chai";
import { decode } from "nostr-tools/nip19";
import { createRumor, createSeal, createWrap } from "nostr-tools/nip59";
import { getPublicKey } from "nostr-tools/pure";
import type { Browser, Page } from "playwright-core";
import { CHAT_KINDS, CHAT_LIMITS } from "../../../protocol/nostr/chat";
import { rawLink } from "../../support/scenes/chatScene";
import { stack } from "../../support/world/models";
import { audit, picture } from "./audit";
import { accountOf, button, see, useWallet } from "./holder";
import { newPerson, pressAsPlayer, startBrowser } from "./person";
import { playground } from "./playground";
import { WEBGL } from "./world";

/** Enables a player's chat, and exports its key as they would for another Nostr app. */
async function exportChatKey(page: Page): Promise<Uint8Array> {
  await page.goto("/friends");
  await pressAsPlayer(page, "Enable chat", false);
  await button(page, "Add friend").waitFor();
  const details = page.locator("details.formula");
  await details.locator("summary").click();
  await see(page, "Messages are deleted after 30 days");
  await see(page, "Other apps can only read your messages");
  await details.getByRole("button").click();
  const [nsec] = /nsec1\w{58}/.exec(await details.getByText(/nsec1/).innerText()) ?? [];
  return decode(nsec as `nsec1${string}`).data;
}

/** Script that returns the red, green and blue of the middle of the model's preview. */
const PREVIEW_COLOR = `(async () => {
  const image = document.querySelector('img[alt="Model preview"]');
  await image.decode();
  const pen = new OffscreenCanvas(9, 9).getContext("2d");
  pen.drawImage(image, 0, 0, 9, 9);
  return [...pen.getImageData(4, 4, 1, 1).data];
})()`;

describe("Web app: content from other programs", () => {
  let browser: Browser;
  let url: string;
  before(async () => {
    url = (await playground()).webApp.url;
    browser = await startBrowser(WEBGL);
  });
  after(() => browser.close());

  it("folds a long message, and marks a picture, a reaction and a message that it cannot decrypt", async () => {
    const people = [await newPerson(browser, url), await newPerson(browser, url, "phone")] as const;
    const [{ page: ada }, { page: bob }] = people;
    const secret = await exportChatKey(ada);
    const reader = getPublicKey(await exportChatKey(bob));
    await ada.getByLabel("Friend’s name or address").fill(await accountOf(bob));
    await button(ada, "Add friend").click();
    await button(bob, "Accept").click();
    await see(ada, "Online");

    const otherApp = await rawLink(url, secret);
    const send = (kind: number, content: string, encryptedFor = reader) => {
      const rumor = createRumor({ kind, content, tags: [["p", reader]] }, secret);
      return otherApp.publish(createWrap(createSeal(rumor, secret, encryptedFor), reader));
    };
    await send(CHAT_KINDS.message, `${"word ".repeat(600)}The end.`);
    await send(CHAT_KINDS.file, "https://files.example/1");
    await send(7, "+");
    await send(CHAT_KINDS.message, "For another key", getPublicKey(secret));
    otherApp.close();

    await see(bob, "Messages that could not be decrypted: 1.");
    await audit(bob, "friends-unreadable");
    await bob.goto(`/friends/${await accountOf(ada)}`);
    await see(bob, "A picture or file that this app cannot show");
    await see(bob, "A message that this app cannot show");
    await see(bob, "word…");
    await audit(bob, "conversation-marks");
    await button(bob, "Show full text").click();
    await see(bob, "The end.");

    await bob.getByLabel("Your message").fill("x".repeat(CHAT_LIMITS.text + 7));
    expect(await bob.evaluate('document.querySelector(".chat-write input").validationMessage')).to.contain("7");
    await bob.evaluate('localStorage.language = "zh-Hans"');
    await bob.reload();
    await button(bob, "显示全文").waitFor();
    await picture(bob, "conversation-marks-zh");
    for (const person of people) await person.leave();
  });

  it("draws both the base color and the glow of a model", async () => {
    const { page, leave } = await newPerson(browser, url, "phone");
    await useWallet(page);
    const colorWith = async (emissiveFactor: readonly number[]): Promise<number[]> => {
      const materials = [{ pbrMetallicRoughness: { baseColorFactor: [0.9, 0.02, 0.02, 1] }, emissiveFactor }];
      const buffer = Buffer.from(stack({ json: { materials } }));
      await page.goto("/world/publish");
      await page.getByLabel("Kind").selectOption("model");
      await page.getByLabel(/^Model \(/).setInputFiles({ name: "a.glb", mimeType: "model/gltf-binary", buffer });
      await page.getByAltText("Model preview").scrollIntoViewIfNeeded();
      await picture(page, `glow-${emissiveFactor[2]}`);
      return page.evaluate(PREVIEW_COLOR);
    };
    const [red = 0, , faintBlue = 0] = await colorWith([0.02, 0.02, 0.02]);
    const [, , strongBlue = 0] = await colorWith([0, 0, 1]);
    expect(red).to.be.above(2 * faintBlue);
    expect(strongBlue).to.be.above(2 * faintBlue);
    await leave();
  });
});
