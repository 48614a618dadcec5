import { knownPasskeyPlayer } from "./owner";
import { hasPasskeys } from "./passkey";
import { player, store } from "./player";
import { Problem, useAttempt } from "../ui/useAttempt";

/** Offers other keys to a visitor who has declined the passkey; empty once there is a player. */
export function KeyChoices({ play }: { readonly play: (withPasskey: boolean) => void }) {
  const attempt = useAttempt();
  if (player.value !== undefined) return null;
  return (
    <div class="choices">
      <button onClick={() => play(false)}>Play without a passkey</button>
      {hasPasskeys() && (
        <button
          onClick={() =>
            void attempt.run(async () => {
              player.value = await knownPasskeyPlayer(store);
              play(true);
            })
          }
        >
          I have played before
        </button>
      )}
      <Problem error={attempt.error} />
    </div>
  );
}
