import { secp256k1 } from "@noble/curves/secp256k1.js";
import { expect } from "chai";
import { TypedDataEncoder, getBytes, hexlify, toBeHex } from "ethers";
import { secretData } from "../../../protocol/nostr/chat";
import { typedSignature } from "../../../sdk/keys/typedSignature";
import { ServerError } from "../../../sdk/site/server";
import { walletSecret } from "../../../web/src/account/ownerSecret";
import { keyWallet } from "../../../web/src/chain/keyWallet";
import { signText, signTyped } from "../../../web/src/chain/wallet";
import { codeOf } from "../../support/failures";
import { accountScene, deployForWebApp } from "../../support/scenes/accountScene";

const SIGN = "eth_signTypedData_v4";

const withLowV = (signature: string): string => `${signature.slice(0, -2)}0${Number(`0x${signature.slice(-2)}`) - 27}`;

describe("Web app: the signatures of external wallets", () => {
  let scene: ReturnType<typeof accountScene>;
  const data = () => secretData(scene.site.network);
  beforeEach(async () => {
    scene = accountScene(await deployForWebApp());
  });

  it("have a v of 27 or 28, whichever the wallet returns, in the SDK too", async () => {
    const { user, site, key, wallet } = scene;
    const sign = async () => [await signTyped(user, site.home, data()), await signText(user, "text")];
    const expected = await sign();
    scene.script.wallet = async (method, params) =>
      /sign/.test(method) ? withLowV((await key.request({ method, params })) as string) : undefined;
    expect(await sign()).to.deep.equal(expected);

    const typed = [{ name: "test" }, { Note: [{ name: "text", type: "string" }] }, { text: "" }] as const;
    const normal = await wallet.signTypedData(typed[0], { Note: [...typed[1].Note] }, typed[2]);
    expect(await typedSignature({ signTypedData: async () => withLowV(normal) }, {}, {}, {})).to.equal(normal);
  });

  it("are asked for twice before a secret's first use, and once afterwards", async () => {
    const first = await walletSecret(scene.user).material(data());
    expect(await walletSecret(scene.user).material(data())).to.equal(first);
    expect(scene.prompts).to.deep.equal([SIGN, SIGN, SIGN]);
  });

  it("give no secret if they differ each time, even if the account's earlier wallet repeated them", async () => {
    await walletSecret(scene.user).material(data());
    scene.script.wallet = (method, [, text]) => {
      if (method !== SIGN) return undefined;
      const { domain, types, message } = JSON.parse(text as string);
      delete types.EIP712Domain;
      const digest = getBytes(TypedDataEncoder.hash(domain, types, message));
      const options = { prehash: false, format: "recovered", extraEntropy: true } as const;
      const bytes = secp256k1.sign(digest, getBytes(scene.wallet.privateKey), options);
      return hexlify(bytes.slice(1)) + toBeHex(bytes[0] ?? 0, 1).slice(2);
    };
    expect(await codeOf(walletSecret(scene.user).sign(data()))).to.equal("done");
    expect(await codeOf(walletSecret(scene.user).material(data()))).to.equal("NO_KEY");
  });

  it("are not blamed if the app's own key fails", async () => {
    const { site, user } = scene;
    const wallet = keyWallet(site, { address: user.address, unlock: () => Promise.reject(new ServerError("BUSY")) });
    expect(await codeOf(signTyped({ ...user, wallet }, site.home, data()))).to.equal("NOT_SIGNED");
  });
});
