import { useEffect } from "preact/hooks";
import { Failure, useAction } from "../chain/useAction";
import { t } from "../ui/language";
import { UserFacingError } from "../ui/userFacingError";
import {
  canNotify,
  currentSubscription,
  isSubscribed,
  turnOffNotifications,
  turnOnNotifications,
  type Subscriber,
} from "./notifications";
import { useAccountSummary } from "./accountSummary";

/** Returns the account that this browser plays with. */
async function requirePlayer() {
  const player = await (await import("./player")).knownPlayer();
  if (player !== undefined) return player;
  throw new UserFacingError(
    "NO_SESSION_KEY",
    t("Play an online game in this browser first. Then you can turn notifications on."),
  );
}

interface SwitchProps {
  /** The button's text while notifications are off. */
  readonly label?: string | undefined;
  /** Returns who subscribes. It defaults to this browser's player. */
  readonly subscriber?: () => Promise<Subscriber>;
}

/** A button that turns this browser's push notifications on or off. */
export function NotificationSwitch({ label = t("Notify me on my turn"), subscriber = requirePlayer }: SwitchProps) {
  const { isBusy, problem, run } = useAction();
  const tables = useAccountSummary().value?.tables ?? [];
  useEffect(() => void currentSubscription(), []);
  if (!canNotify) {
    return (
      <p class="muted">
        {t(
          "This browser cannot notify you. On an iPhone or iPad, select Share, then Add to Home Screen, and open the app from there.",
        )}
      </p>
    );
  }
  const toggle = () => (isSubscribed.value ? turnOffNotifications() : turnOnNotifications(subscriber, tables));
  return (
    <div class="actions">
      <button aria-disabled={isBusy} onClick={() => run(toggle)}>
        {isSubscribed.value ? t("Turn notifications off") : label}
      </button>
      <Failure problem={problem} />
    </div>
  );
}
