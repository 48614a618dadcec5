import { expect } from "chai";
import { Wallet, dataLength, encryptKeystoreJson, id, toUtf8Bytes } from "ethers";
import { readFile, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { headerDigest, recoverSigner, rotationDigest } from "../../../protocol/crosschain/header";
import { RelayerError } from "../../../runtime/errors";
import { KeySigner, keystoreAddress, loadPrivateKey, writeKeystore } from "../../../runtime/config/keystore";
import { LANE, headerAt } from "../../support/store/storeSamples";
import { failure } from "../../support/expectError";
import { temporaryFolder } from "../../support/temporaryFolder";
import { privateFileMode } from "../../support/privateFileMode";
import { removeAddress, savedForms } from "../../support/savedSecrets";

const KEY = id("a key");
const ADDRESS = new Wallet(KEY).address;

describe("relayer keystore", () => {
  let directory: string;
  let path: string;
  let passwordFile: string;
  let warned: string[];
  const options = {
    prompt: undefined as ((question: string) => Promise<string>) | undefined,
    warn: (_message: string, context: Readonly<Record<string, unknown>>) => warned.push(String(context.path)),
  };

  const rejected = async (promise: Promise<unknown>): Promise<RelayerError> => {
    const error = await failure(promise);
    expect(error.code).to.equal("KEYSTORE_INVALID");
    return error;
  };

  beforeEach(async () => {
    directory = temporaryFolder("relayer-keys-");
    path = join(directory, "signer.json");
    passwordFile = join(directory, "password");
    warned = [];
    await writeFile(passwordFile, "correct horse\n", { mode: 0o600 });
  });

  it("writes an encrypted keystore that only its owner can read and that the password file decrypts", async () => {
    expect(await writeKeystore(path, KEY, "correct horse", { light: true })).to.equal(ADDRESS);
    expect((await stat(path)).mode).to.equal(privateFileMode());
    expect(await readFile(path, "utf8")).not.to.include(KEY.slice(2));
    expect(await loadPrivateKey({ keystore: path, passwordFile }, options)).to.equal(KEY);
    expect(await keystoreAddress(path)).to.equal(ADDRESS);
    expect(warned).to.deep.equal([]);
  });

  it("uses the standard scrypt cost unless light encryption is requested", async () => {
    await writeKeystore(path, KEY, "correct horse", { light: false });
    const { Crypto } = JSON.parse(await readFile(path, "utf8")) as { Crypto: { kdfparams: { n: number } } };
    expect(Crypto.kdfparams.n).to.equal(131_072);
  });

  it("never overwrites an existing file", async () => {
    await writeFile(path, "precious");
    await rejected(writeKeystore(path, KEY, "correct horse", { light: true }));
    expect(await readFile(path, "utf8")).to.equal("precious");
  });

  it("rejects an empty password", async () => {
    await rejected(writeKeystore(path, KEY, "", { light: true }));
  });

  it("rejects a wrong password with an error that includes the keystore's path but not the password", async () => {
    await writeKeystore(path, KEY, "another", { light: true });
    const error = await rejected(loadPrivateKey({ keystore: path, passwordFile }, options));
    expect(error.context.path).to.equal(path);
    expect(error.message).not.to.include("correct horse");
  });

  it("rejects a missing or malformed keystore file, and a missing password file", async () => {
    await rejected(loadPrivateKey({ keystore: path, passwordFile }, options));
    await writeFile(path, "{}", { mode: 0o600 });
    await rejected(loadPrivateKey({ keystore: path, passwordFile }, options));
    await rejected(keystoreAddress(path));
    await rejected(loadPrivateKey({ keystore: path, passwordFile: join(directory, "none") }, options));
  });

  it("prompts for the password if there is no password file, and throws if there is no terminal either", async () => {
    await writeKeystore(path, KEY, "typed", { light: true });
    const source = { keystore: path, passwordFile: undefined };
    expect(await loadPrivateKey(source, { ...options, prompt: async () => "typed" })).to.equal(KEY);
    await rejected(loadPrivateKey(source, options));
  });

  it("reads a keystore however an editor has saved it", async () => {
    await writeKeystore(path, KEY, "correct horse", { light: true });
    for (const bytes of savedForms(await readFile(path, "utf8"))) {
      await writeFile(path, bytes);
      expect(await keystoreAddress(path)).to.equal(ADDRESS);
      expect(await loadPrivateKey({ keystore: path, passwordFile }, options)).to.equal(KEY);
    }
  });

  it("decrypts a keystore that does not state its address to learn it", async () => {
    await writeKeystore(path, KEY, "correct horse", { light: true });
    removeAddress(path);
    await rejected(keystoreAddress(path));
    expect(await keystoreAddress(path, passwordFile)).to.equal(ADDRESS);
  });

  it("prompts only once for the address and the key of such a keystore", async () => {
    await writeKeystore(path, KEY, "typed", { light: true });
    removeAddress(path);
    expect(await keystoreAddress(path, undefined, async () => "typed")).to.equal(ADDRESS);
    expect(await keystoreAddress(path)).to.equal(ADDRESS);
    expect(await loadPrivateKey({ keystore: path, passwordFile: undefined }, options)).to.equal(KEY);
  });

  it("opens a keystore whose password was not normalized, as Foundry leaves it", async () => {
    const password = "密码！";
    const account = { address: ADDRESS, privateKey: KEY };
    await writeFile(path, await encryptKeystoreJson(account, toUtf8Bytes(password), { scrypt: { N: 2 } }));
    await writeFile(passwordFile, password);
    expect(await loadPrivateKey({ keystore: path, passwordFile }, options)).to.equal(KEY);
  });

  it("names the part of a keystore that it cannot use", async () => {
    await writeKeystore(path, KEY, "correct horse", { light: true });
    const json = await readFile(path, "utf8");
    for (const [changed, cause] of [
      [json.replace('"n":2,', '"n":262144,').replace('"r":8', '"r":1'), "scrypt parameters"],
      [json.replace("aes-128-ctr", "aes-128-cbc"), "unsupported cipher"],
      [json.replace(ADDRESS.slice(2).toLowerCase(), "1".repeat(40)), "does not belong to its key"],
    ] as const) {
      await writeFile(path, changed);
      expect((await rejected(loadPrivateKey({ keystore: path, passwordFile }, options))).message).to.contain(cause);
    }
  });

  it("signs lane headers and signer set rotations with 64-byte signatures that recover to the key's address", () => {
    const signer = new KeySigner(KEY);
    const target = { chainId: LANE.targetChainId, gateway: LANE.targetGateway };
    const header = headerAt(10n, 3n, id("acc"));
    const rotation = { epoch: 2n, validUntil: 9n, signers: [ADDRESS] };
    expect(signer.address).to.equal(ADDRESS);
    expect(dataLength(signer.signHeader(header, target))).to.equal(64);
    expect(recoverSigner(headerDigest(header, target), signer.signHeader(header, target))).to.equal(ADDRESS);
    expect(recoverSigner(rotationDigest(rotation, target), signer.signRotation(rotation, target))).to.equal(ADDRESS);
    expect(JSON.stringify(signer)).not.to.include(KEY.slice(2));
  });
});
