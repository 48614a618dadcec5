import "../world.css";
import { useSignal, type Signal } from "@preact/signals";
import { useLocation } from "preact-iso/router";
import { SCENE_LIMITS, type UserCreation } from "../../../../../protocol/files/scene";
import { AccountFrame, type AccountProps } from "../../../account/AccountFrame";
import { UserFacingError } from "../../../ui/userFacingError";
import { useCachedQuery } from "../../../chain/queries";
import { CheckField, SelectField, TextField } from "../../../ui/fields";
import { t } from "../../../ui/language";
import { readAmount } from "../../../ui/typedAmount";
import { ActionForm, Failure, useAction } from "../../../chain/useAction";
import { MODEL_FILES, importModel, type ImportedModel } from "../models/importModel";
import { readModels } from "../models/readModels";
import { pictureOf } from "../view/picture";
import { keepFiles, limitsOf, publishCreation, sendFiles, unsentOf } from "./publishCreation";
import { KINDS } from "./CreationsPage";
import { readQuantity } from "../../../ui/typedValues";

const HINTS = {
  model: t("Buyers can place this model when they build."),
  wearable: t("Its origin sits on top of the head, and it must fit in a one-meter cube."),
  ticket: t("When you build, you can lock any object with this ticket so that only ticket holders see it."),
};

export const PublishPage = () => (
  <AccountFrame title={t("Publish a creation")} back="/world/creations" Content={Publish} />
);

function Publish({ user }: AccountProps) {
  const unsent = useCachedQuery(`unsent ${user.address}`, () => unsentOf(user)).value;
  return (
    <div class="column">
      {unsent?.map((creation) => (
        <div key={creation.uri} class="note">
          <p>
            {t("The files for {name} have not been uploaded. They exist only in this browser.", {
              name: creation.name,
            })}
          </p>
          <ActionForm
            label={t("Upload now")}
            action={() => sendFiles(user, creation).then(() => t("Published for everyone to see"))}
          />
          <ActionForm look="plain" label={t("Discard")} action={() => keepFiles(user, creation, false)} />
        </div>
      ))}
      <Form user={user} />
    </div>
  );
}

function reject(message: string): never {
  throw new UserFacingError("BAD_CREATION", message);
}

type ChosenModel = ImportedModel & { readonly picture: string | undefined };

interface ModelFieldProps {
  readonly kind: UserCreation["kind"];
  readonly model: Signal<ChosenModel | undefined>;
}

/** Lets the maker choose a model's files, and shows a preview of the result. */
function ModelField({ kind, model }: ModelFieldProps) {
  const reading = useAction();
  const choose = (files: readonly File[]): void =>
    reading.run(async () => {
      model.value = undefined;
      const own = files.length === 0 ? undefined : await importModel(files, limitsOf(kind));
      model.value = own && { ...own, picture: await pictureOf(readModels([own], limitsOf(kind))) };
    });
  return (
    <div hidden={kind === "ticket"}>
      <label>
        {t("Model (GLB or glTF, with its images)")}
        <input
          type="file"
          accept={MODEL_FILES}
          multiple
          onChange={({ currentTarget }) => choose([...(currentTarget.files ?? [])])}
        />
      </label>
      <Failure problem={reading.problem} />
      {model.value?.notice && <p role="status">{model.value.notice}</p>}
      {model.value?.picture && <img src={model.value.picture} width="240" alt={t("Model preview")} />}
    </div>
  );
}

function Form({ user }: AccountProps) {
  const chosen = useSignal("model");
  const name = useSignal("");
  const description = useSignal("");
  const price = useSignal("");
  const cap = useSignal("1000");
  const royalty = useSignal("500");
  const bound = useSignal(false);
  const isLocked = useSignal(true);
  const model = useSignal<ChosenModel | undefined>(undefined);
  const kind = chosen.value as UserCreation["kind"];
  const { route } = useLocation();
  const publish = async (): Promise<void> => {
    const title = name.value.trim();
    const own =
      kind === "ticket"
        ? undefined
        : (model.value ?? reject(t("Choose one GLB or glTF file, together with its images.")));
    if (title === "" || title.length > SCENE_LIMITS.name || description.value.length > SCENE_LIMITS.description) {
      reject(t("Enter a name of up to {name} characters and a description of up to {description}.", SCENE_LIMITS));
    }
    const supply = readQuantity(cap.value);
    if (supply < 1n || supply >= 10n ** 12n) reject(t("Enter a quantity, such as 100."));
    if (own) readModels([{ bytes: own.bytes }], limitsOf(kind));
    await publishCreation(user, {
      kind,
      name: title,
      description: description.value,
      model: own?.bytes,
      picture: own?.picture,
      isLocked: kind === "model" && isLocked.value,
      cap: supply,
      bound: bound.value,
      royaltyBps: Number(royalty.value),
      price: readAmount(price.value, user.site.cos),
    });
    route("/world/creations");
  };
  return (
    <ActionForm look="primary" label={t("Publish")} action={publish}>
      <SelectField label={t("Kind")} value={chosen} options={Object.entries(KINDS)} />
      <p class="muted" key={kind}>
        {HINTS[kind]}
      </p>
      <ModelField kind={kind} model={model} />
      <TextField label={t("Name")} value={name} />
      <TextField label={t("Description")} value={description} />
      <div class="pair">
        <TextField label={t("Price in COS")} value={price} />
        <TextField label={t("Maximum supply")} value={cap} />
      </div>
      <SelectField
        label={t("Royalty on resales")}
        value={royalty}
        options={[0, 250, 500, 1_000].map((bps) => [`${bps}`, `${bps / 100}%`])}
      />
      <CheckField label={t("Non-transferable")} value={bound} />
      {kind === "model" && (
        <CheckField label={t("Only buyers get the file (they can still copy it)")} value={isLocked} />
      )}
    </ActionForm>
  );
}
