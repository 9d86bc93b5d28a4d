/** The style and the script of the forum's page. */

export const STYLE = `:root {
  --line: light-dark(#d5d9e0, #3a404a);
  --muted: light-dark(#555d6b, #a5adba);
  --accent: light-dark(#1a56c4, #8ab4ff);
}
body { max-width: 44rem; margin: 0 auto; padding: 1rem; font: 1rem/1.5 system-ui, sans-serif; overflow-wrap: anywhere; }
header, nav { display: flex; flex-wrap: wrap; gap: 0.25rem 1rem; align-items: baseline; justify-content: space-between; }
h1 { margin: 0; font-size: 1.6rem; }
h2 { margin: 1.5rem 0 0.5rem; color: var(--muted); font-size: 1rem; }
h3 { margin: 0; font-size: 1.2rem; }
a, summary { color: var(--accent); }
article { margin-bottom: 0.75rem; padding: 1rem; overflow: hidden; border: 1px solid var(--line); border-radius: 0.6rem; }
#running article { border-color: var(--accent); }
.description { max-height: 15em; margin: 0.5rem 0; overflow-y: auto; white-space: pre-line; }
dl { display: flex; flex-wrap: wrap; gap: 0.5rem 1.5rem; margin: 0.75rem 0; }
dt, dd code { color: var(--muted); font-size: 0.85rem; }
dd { margin: 0; }
summary { padding: 0.6rem 0; cursor: pointer; }
pre { padding: 0.6rem; border: 1px solid var(--line); border-radius: 0.4rem; white-space: pre-wrap; user-select: all; }
.button, button { display: inline-block; padding: 0.6rem 1rem; border: 0; border-radius: 0.4rem; background: var(--accent); color: Canvas; font: inherit; text-decoration: none; }
table { width: 100%; border-collapse: collapse; }
th, td { padding: 0.3rem 0.5rem 0.3rem 0; border-top: 1px solid var(--line); text-align: start; }
th { overflow-wrap: normal; }
.pages a { padding: 0.6rem 0; }
`;

export const SCRIPT = `const format = new Intl.DateTimeFormat(undefined, {
  weekday: "short", year: "numeric", month: "short", day: "numeric", hour: "numeric", minute: "2-digit", timeZoneName: "short",
});
for (const time of document.querySelectorAll("time")) time.textContent = format.format(new Date(time.dateTime));

// A static copy of the page is read long after it was written, so the reader's clock moves contests on.
function regroup() {
  for (const article of document.querySelectorAll("#upcoming article, #running article")) {
    const start = Date.parse(article.querySelector("time")?.dateTime);
    if (!(Date.now() >= start) || !article.querySelector(".join")) continue;
    const section = document.getElementById(Date.now() < start + Number(article.dataset.duration) ? "running" : "past");
    if (section !== article.parentElement) section.querySelector("h2").after(article);
  }
  for (const section of document.querySelectorAll("section")) section.hidden = !section.querySelector("article");
}
regroup();
setInterval(regroup, 10000);

// Browsers offer the clipboard only over HTTPS. Elsewhere a tap selects the command.
for (const command of navigator.clipboard ? document.querySelectorAll("pre") : []) {
  const button = Object.assign(document.createElement("button"), { type: "button", textContent: "Copy" });
  button.onclick = () => navigator.clipboard.writeText(command.textContent).then(() => (button.textContent = "Copied"));
  command.after(button);
}
`;
