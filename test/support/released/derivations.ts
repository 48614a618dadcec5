import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { TypedDataEncoder, computeAddress, computeHmac, getBytes, hexlify, id } from "ethers";
import { DEFAULT_SALT } from "../../../deploy/parameters";
import { DEV_MNEMONIC } from "../../../deploy/parameters/accounts";
import { LOCKBOX_SALT } from "../../../deploy/deploymentFile/lockboxes";
import { saltOf } from "../../../deploy/transactions/create2";
import { deriveTrialAccounts } from "../../../deploy/trial/trialAccounts";
import { runMessage } from "../../../protocol/api/daily";
import { pollSecretData } from "../../../protocol/apps/polls/polls";
import { ringKeyOf, ringSecretOf } from "../../../protocol/apps/polls/ringSignature";
import { bindingData, friendMark, secretData } from "../../../protocol/nostr/chat";
import { Tokens } from "../../../runtime/http/tokens";
import { chatSecretOf } from "../../../sdk/chat/chatKey";
import { bindingDigest, identityOf } from "../../../sdk/chat/profile";
import { PASSKEY_INPUT, keyOfWords, wordsOfPasskey } from "../../../sdk/keys/recoveryWords";
import { memoryKeyStore, type KeyStore } from "../../../sdk/site/playerAccount";
import { Table } from "../../../sdk/site/table/table";
import type { TableOptions } from "../../../sdk/site/table/tableOptions";
import { loadRoster } from "../../../services/bots/botKeys";
import { SAFE_CONTRACTS } from "../../../protocol/safe";
import { temporaryFolder } from "../temporaryFolder";
import { bindingIdOf, subjectAtProvider } from "./identitySubject";
import { CHAIN_ID, addressOf, openApp, signedIn, type SignedIn } from "./walletScene";

/** The secret of every derivation that does not start from the public test phrase. */
const SEED = id("public test seed");
const OWNER = addressOf("owner");
const REALM = { chainId: CHAIN_ID, rollup: addressOf("Rollup") };
const POLL = { chainId: CHAIN_ID, contract: addressOf("Polls"), pollId: id("poll") };

/** Returns the phrase that the web app derives from a passkey whose PRF is HMAC-SHA-256 under the seed. */
async function passkeyPhrase(): Promise<string> {
  const address = computeAddress(await keyOfWords(await wordsOfPasskey(prf(PASSKEY_INPUT))));
  const get = async ({ publicKey }: { publicKey: { extensions: { prf: { eval: { first: Uint8Array } } } } }) => ({
    rawId: new ArrayBuffer(1),
    response: {},
    getClientExtensionResults: () => ({ prf: { results: { first: prf(publicKey.extensions.prf.eval.first) } } }),
  });
  const passkey = { credential: "AA", rpId: "site.example" };
  return openApp({ navigator: { credentials: { get } } })
    .ownWords({ address, passkey })
    .words();
}

const prf = (input: Uint8Array): Uint8Array => getBytes(computeHmac("sha256", SEED, input));

async function chatKey({ app, user }: SignedIn): Promise<string> {
  return hexlify(await chatSecretOf(await app.currentSecret(user).material(secretData(REALM))));
}

async function privateFile({ app, user }: SignedIn): Promise<string> {
  const file = await app.encrypted(user, new File(["Meet me at the fountain."], "note.txt"));
  return hexlify(new Uint8Array(await file.arrayBuffer()));
}

async function ringKey({ app, user }: SignedIn): Promise<readonly string[]> {
  const { x, y } = ringKeyOf(ringSecretOf(await app.currentSecret(user).material(pollSecretData(POLL)), POLL));
  return [`${x}`, `${y}`];
}

async function savingsAddresses(): Promise<readonly string[]> {
  const deployed = Object.values<string>(SAFE_CONTRACTS);
  const rpc = async (_method: string, account: string): Promise<string> => (deployed.includes(account) ? "0x01" : "0x");
  const site = { home: { rpc }, constant: async () => "0x6000" };
  return (await openApp().ownSafes(site, OWNER)).map(({ safe }) => safe);
}

/** Returns the names under which a table looks for its player's hidden moves. */
async function namesOfSavedMoves(): Promise<readonly string[]> {
  const names: string[] = [];
  const store: KeyStore = { ...memoryKeyStore(), get: async (name) => void names.push(name) };
  const options = { session: { index: 3, opening: 77n }, player: { key: OWNER, account: { index: 5 } }, store };
  await new Table(options as TableOptions).follow(AbortSignal.abort());
  return names;
}

function botAddresses(): object {
  const folder = temporaryFolder("bots-");
  const tokenSecretFile = join(folder, "token");
  writeFileSync(tokenSecretFile, SEED.slice(2));
  return loadRoster({ tokenSecretFile, keyFile: join(folder, "bots") });
}

function trialAccounts(): object {
  const { multisig, guardian, council, sequencer, sponsor, validators, keystorePassword } = deriveTrialAccounts(SEED);
  const ofValidators = validators.flatMap(({ owner, signer, sender }) => [owner, signer, sender]);
  const wallets = [multisig, guardian, council, sequencer, sponsor, ...ofValidators];
  return { addresses: wallets.map(({ address }) => address), keystorePassword };
}

function chatBinding(): object {
  const data = bindingData(REALM, id("chat key").slice(2), 1_800_000_000);
  return {
    identity: identityOf(OWNER),
    signedByKey: bindingDigest(data),
    signedByWallet: TypedDataEncoder.hash(data.domain, data.types, data.message),
  };
}

/** Each value that users' data depends on, computed by the current code from public test seeds. */
export const DERIVATIONS: Readonly<Record<string, () => unknown>> = {
  "the recovery phrase of a passkey": passkeyPhrase,
  "the address of a recovery phrase": async () => computeAddress(await keyOfWords(DEV_MNEMONIC)),
  "the chat key of a recovery phrase": async () => chatKey(await signedIn("phrase")),
  "the chat key of a wallet": async () => chatKey(await signedIn("wallet")),
  "the encrypted private file of a recovery phrase": async () => privateFile(await signedIn("phrase")),
  "the encrypted private file of a wallet": async () => privateFile(await signedIn("wallet")),
  "the poll key of a recovery phrase": async () => ringKey(await signedIn("phrase")),
  "the poll key of a wallet": async () => ringKey(await signedIn("wallet")),
  "the link between a chat key and its account": chatBinding,
  "the mark of a friend": () => friendMark(id("ada").slice(2), id("bob").slice(2)),
  "the addresses of savings accounts": savingsAddresses,
  "the addresses of a site's bots": botAddresses,
  "the accounts of a trial": trialAccounts,
  "the salts of deployed contracts": () => [saltOf(id(DEFAULT_SALT), OWNER, "Gateway"), LOCKBOX_SALT],
  "a signed token": () => new Tokens(SEED.slice(2), { now: () => 1_800_000_000_000 }).issue("client", 60),
  "the signed text of a daily run": () => runMessage(7, { day: 20_000, seed: id("day"), owner: OWNER, log: "0x0102" }),
  "the stored name of a seat's hidden moves": namesOfSavedMoves,
  "the subject of a Google or Apple login": subjectAtProvider,
  "the ID of a linked Google or Apple login": () => bindingIdOf("https://accounts.google.com 1234", SEED.slice(2)),
};
