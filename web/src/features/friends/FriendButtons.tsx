import { useLocation } from "preact-iso/router";
import { remembered } from "../../account/remembered";
import { t } from "../../ui/language";
import { isSameAddress } from "../../ui/text";
import { ActionForm } from "../../chain/useAction";
import { explained } from "./errorMessages";

/**
 * The "Add friend" and "Write a message" buttons on a player's profile page. The chat code is loaded only when one of
 * them is pressed.
 */
export function FriendButtons({ owner }: { readonly owner: string }) {
  const { route } = useLocation();
  const href = `/friends/${owner}`;
  const add = async (): Promise<void> => {
    await (await (await import("./turnOn")).requireChat()).befriend(owner);
    route(href);
  };
  return isSameAddress(remembered.value?.address, owner) ? null : (
    <div class="actions">
      <ActionForm label={t("Add friend")} action={explained(add)} />
      <a class="button" href={href}>
        {t("Send message")}
      </a>
    </div>
  );
}
