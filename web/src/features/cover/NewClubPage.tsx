import "./cover.css";
import { useSignal } from "@preact/signals";
import { ZeroAddress } from "ethers";
import { useLocation } from "preact-iso/router";
import { AccountFrame, type AccountProps } from "../../account/AccountFrame";
import { SelectField, TextArea, TextField } from "../../ui/fields";
import { t } from "../../ui/language";
import { ActionForm } from "../../chain/useAction";
import { createClub } from "./acts";

export const NewClubPage = () => <AccountFrame title={t("Create a club")} back="/cover" Content={NewClub} />;

function NewClub({ user }: AccountProps) {
  const { site } = user;
  const { route } = useLocation();
  const tokens = site.tokensOn(site.home).filter(({ address }) => address !== ZeroAddress);
  const name = useSignal("");
  const cap = useSignal("");
  const friends = useSignal("");
  const chosen = useSignal(site.cos.address);
  const action = async (): Promise<void> => {
    const token = site.listedAt(chosen.value) ?? site.cos;
    const id = await createClub(user, token, { name: name.value, cap: cap.value, friends: friends.value });
    route(id === undefined ? "/cover" : `/cover/${id}`, true);
  };
  return (
    <div class="column cover">
      <ActionForm look="primary" label={t("Create club")} action={action}>
        <TextField label={t("Club name")} value={name} />
        <SelectField
          label={t("Token")}
          value={chosen}
          options={tokens.map(({ address, symbol }) => [address, symbol])}
        />
        <TextField label={t("Cap: maximum payment per member in 30 days")} value={cap} />
        <TextArea label={t("Friends: 2 to 63 names or addresses")} value={friends} />
      </ActionForm>
      <p class="muted">{t("The token and the cap cannot be changed later. Members, balances and votes are public.")}</p>
    </div>
  );
}
