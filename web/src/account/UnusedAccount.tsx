import { apiOf } from "../../../sdk/site/siteL2";
import { currentSite } from "../chain/currentSite";
import { server } from "../chain/networkState";
import { t } from "../ui/language";
import { showSheet } from "../ui/Sheet";

/** Returns true if an address has no layer 2 account, and has neither funds nor transactions on the home chain. */
async function isUnused(address: string): Promise<boolean> {
  if ((await apiOf(server).accountsOf(address)).length > 0) return false;
  const rpc = currentSite.value?.home.rpc;
  const traces = rpc && ["eth_getBalance", "eth_getTransactionCount"].map((method) => rpc(method, address, "latest"));
  return (await Promise.all(traces ?? [])).every((trace) => BigInt(trace) === 0n);
}

/**
 * Warns a returning user whose secret leads to an account that has never been used. Any secret yields a valid account,
 * so a wrong one would otherwise look as if the funds were gone. Rejects with `CANCELLED` unless the user continues.
 * An unavailable server does not prevent signing in.
 */
export async function confirmIfUnused(address: string, secret: "passkey" | "phrase"): Promise<void> {
  if (!(await isUnused(address).catch(() => false))) return;
  await showSheet(t("This account has never been used"), (done) => (
    <div class="stack">
      <code>{address}</code>
      <p>
        {secret === "passkey"
          ? t(
              "If you expected funds or games, they are in another account. A passkey can produce a different key on another device or browser. Cancel, then use your recovery phrase or the device on which you signed up.",
            )
          : t(
              "If you expected funds or games, they are in another account. Cancel, then check that this is the right recovery phrase and that its words are in the right order.",
            )}
      </p>
      <button onClick={done}>{t("Continue with this account")}</button>
    </div>
  ));
}
