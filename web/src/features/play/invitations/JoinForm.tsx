import type { Invitation } from "../../../../../protocol/api/invitations";
import { remembered } from "../../../account/remembered";
import { ActionForm } from "../../../chain/useAction";
import { t } from "../../../ui/language";
import { startGuest } from "../../invitations/guest";

interface JoinFormProps {
  readonly invitation: Invitation;
  /** Accepts the invitation as the account that is signed in, or else as this browser's guest. */
  readonly join: () => Promise<void>;
}

/** The button that accepts an invitation. A visitor without an account joins a free game as a guest. */
export function JoinForm({ invitation: { settings, players }, join }: JoinFormProps) {
  const isVisitor = remembered.value === undefined && players === undefined;
  const asGuest = isVisitor && settings.stake === "0";
  const note = asGuest
    ? t("You need no account. If you want this game to be rated, sign in first.")
    : t("This game has a wager, so you need an account. You can create one in the next step.");
  return (
    <>
      <ActionForm
        look="primary"
        label={asGuest ? t("Play as guest") : t("Join game")}
        action={asGuest ? () => startGuest().then(join) : join}
      />
      {isVisitor && <p>{note}</p>}
    </>
  );
}
