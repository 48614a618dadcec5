import { effect } from "@preact/signals";
import { Signature } from "ethers";
import { bytesToHex } from "../../../../protocol/hex";
import { secretData } from "../../../../protocol/nostr/chat";
import type { Chat, SignBinding } from "../../../../sdk/chat/chat";
import { ChatError } from "../../../../sdk/chat/chatError";
import { chatSecretOf } from "../../../../sdk/chat/chatKey";
import { bindingDigest } from "../../../../sdk/chat/profile";
import { nobleSignatures } from "../../../../sdk/keys/nobleSignatures";
import { openedAccount } from "../../../../sdk/site/playerAccount";
import { ownWords } from "../../account/owner";
import type { OwnerSecret } from "../../account/ownerSecret";
import type { Remembered } from "../../account/remembered";
import { signIn } from "../../account/SignInSheet";
import { requireNetwork, server } from "../../chain/networkState";
import { chatName, chatNote, keepChatNote } from "../../account/chatAccount";
import { currentChat, secrets } from "./session";

const CONNECT_MS = 60_000;

/**
 * The two operations that chat needs from an account's owner: providing the secret material from which the chat key is
 * derived, and signing the binding between that key and the account. Each may prompt the user.
 */
interface Owner {
  material(): Promise<string>;
  readonly sign: SignBinding;
}

/** Returns the user's connected chat, first prompting them to sign in and to enable chat if necessary. */
export async function requireChat(): Promise<Chat> {
  const account = await signIn();
  const owner = account.wallet === undefined ? keyOwner(account) : walletOwner;
  if (chatNote() === null) {
    await secrets.put(chatName(account.address), bytesToHex(await chatSecretOf(await owner.material())));
    keepChatNote(account.address, "{}");
  }
  const chat = await connected();
  if (chat.state === "ready") return chat;
  await openedAccount(server, account.address);
  keepChatNote(account.address, "{}");
  await chat.bind(owner.sign);
  return chat;
}

function keyOwner(account: Remembered): Owner {
  let key: Promise<string> | undefined;
  const material = () => {
    key ??= ownWords(account).unlock();
    return key;
  };
  return { material, sign: async (data) => nobleSignatures.keyOf(await material()).sign(bindingDigest(data)) };
}

/** A wallet does not reveal its private key, so the chat key is derived from a signature instead. */
const walletOwner: Owner = {
  material: async () => (await ownWallet()).material(secretData(requireNetwork())),
  sign: async (data) => Signature.from(await (await ownWallet()).sign(data)).compactSerialized,
};

async function ownWallet(): Promise<OwnerSecret> {
  const [{ requireAccount }, { walletSecret }] = await Promise.all([
    import("../../account/connectedAccount"),
    import("../../account/ownerSecret"),
  ]);
  return walletSecret(await requireAccount());
}

function connected(): Promise<Chat> {
  let stop = (): void => undefined;
  return new Promise<Chat>((resolve, reject) => {
    setTimeout(() => reject(new ChatError("UNAVAILABLE")), CONNECT_MS);
    stop = effect(() => {
      const chat = currentChat();
      if (chat !== undefined && chat.state !== "connecting") resolve(chat);
    });
  }).finally(() => stop());
}
