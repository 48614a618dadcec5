import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { Model } from "../../../../../protocol/files/scene";
import { t } from "../../../ui/language";
import { MODEL_FILES, importModel } from "../models/importModel";
import { KIT, KIT_NAMES, type KitName } from "../models/kit";
import { PARCEL, readModels } from "../models/readModels";
import { pictureOf } from "../view/picture";
import type { ListedCreation } from "../creations/creations";
import type { World } from "../world";
import { modelOf } from "../creations/tokenGate";

interface PaletteProps {
  readonly world: World;
  readonly creations: readonly ListedCreation[];
  /**
   * Called when the user chooses a model.
   * @param creation If the model belongs to a creation, a reference to its file as stored on the file servers.
   */
  readonly onModel: (read: () => Promise<Uint8Array>, creation?: Model) => void;
  readonly onTable: (game: number) => void;
}

const NAMES = Object.keys(KIT) as readonly KitName[];

/**
 * Lists the objects that can be placed on a parcel: built-in models, the account's creations, an imported model, and
 * game tables.
 */
export function Palette({ world, creations, onModel, onTable }: PaletteProps) {
  const pictures = useSignal<readonly (string | undefined)[]>([]);
  const notice = useSignal<string | undefined>(undefined);
  const take = (list: FileList | null | undefined): void => {
    const files = [...(list ?? [])];
    if (files.length === 0) return;
    onModel(async () => {
      notice.value = undefined;
      const model = await importModel(files, PARCEL);
      notice.value = model.notice;
      return model.bytes;
    });
  };
  useEffect(() => {
    void Promise.all(NAMES.map((name) => pictureOf(readModels([{ bytes: KIT[name] }], PARCEL)))).then((all) => {
      pictures.value = all;
    });
    const ended = new AbortController();
    const drop = (event: DragEvent): void => {
      event.preventDefault();
      if (event.type === "drop") take(event.dataTransfer?.files);
    };
    for (const type of ["dragover", "drop"] as const) addEventListener(type, drop, ended);
    return () => ended.abort();
  }, []);
  const choose = (input: HTMLInputElement): void => {
    take(input.files);
    input.value = "";
  };
  return (
    <>
      <div class="palette" role="group" aria-label={t("Objects")}>
        <label class="button">
          <span aria-hidden>＋</span>
          {t("Import model")}
          <input
            class="visually-hidden"
            type="file"
            accept={MODEL_FILES}
            multiple
            onChange={({ currentTarget }) => choose(currentTarget)}
          />
        </label>
        {NAMES.map((name, at) => (
          <button key={name} onClick={() => onModel(async () => KIT[name])}>
            {pictures.value[at] ? <img src={pictures.value[at]} alt="" /> : <span />}
            {t(KIT_NAMES[name])}
          </button>
        ))}
        {creations.map(
          ({ id, creation: { name, model } }) =>
            model && (
              <button key={id} onClick={() => onModel(() => modelOf(world.presence.value?.visit, model), model)}>
                <span aria-hidden>★</span>
                <bdi>{name}</bdi>
              </button>
            ),
        )}
        {[...world.games.value].map(([game, name]) => (
          <button key={game} onClick={() => onTable(game)}>
            <span aria-hidden>⚄</span>
            {t("Table: {game}", { game: name })}
          </button>
        ))}
      </div>
      {notice.value && <p role="status">{notice.value}</p>}
    </>
  );
}
