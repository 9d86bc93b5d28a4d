/** Without storage, a guest would lose their key and their waiting submissions with every reload. */
import { loginTexts } from "../texts/en/login.ts";
import { t } from "../texts/index.ts";

export function StorageBlocked() {
  return (
    <div class="sheet entrance" role="alert">
      <header>
        <h1>{loginTexts().blocked}</h1>
        <p>{loginTexts().blockedMore(location.host)}</p>
      </header>
      <button type="button" class="button primary" onClick={() => location.reload()}>
        {t().frame.again}
      </button>
    </div>
  );
}
