import { useSignal } from "@preact/signals";
import { remembered } from "./remembered";

/** The account in the header, or the way to it. */
export function AccountButton() {
  const hasFailed = useSignal(false);
  const address = remembered.value?.address;
  if (address !== undefined) {
    const short = `${address.slice(0, 6)}…${address.slice(-4)}`;
    return (
      <a class="button account" href="/coins" translate={false} aria-label={`Your account, ${short}`}>
        {short}
      </a>
    );
  }
  const open = (): Promise<unknown> =>
    import("./SignInSheet").then(
      // It rejects only if the sheet is closed.
      ({ signIn }) => signIn().catch(() => undefined),
      () => (hasFailed.value = true),
    );
  // Browsers do not ask again for a module that failed.
  return (
    <button class="account" onClick={() => (hasFailed.value ? location.reload() : void open())}>
      {hasFailed.value ? "No connection: reload" : "Sign in"}
    </button>
  );
}
