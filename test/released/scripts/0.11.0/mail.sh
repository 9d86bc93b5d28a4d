# Names a mail server, gives teams their addresses, mails the logins, and cancels an announcement.
contest
export DIKAST_DATA_DIR=sage
# This SMTP server accepts every message, and passes nothing on.
node -e '
  const server = net.createServer((socket) => {
    let isBody = false;
    socket.on("error", () => {}).write("220 ready\r\n");
    readline.createInterface(socket).on("error", () => {}).on("line", (line) => {
      if (isBody && line !== ".") return;
      isBody = line === "DATA";
      socket.write(isBody ? "354 go ahead\r\n" : "250 ok\r\n");
    });
  });
  server.listen(0, "127.0.0.1", () => console.log(`127.0.0.1:${server.address().port}`));
' >smtp.log &
await smtp.log :
start sage sage week1 --guests 127.0.0.1:0
printf '%s\n' Name,Email,Language Ada,ada@example.org, Emmy,emmy@example.org,de >teams.csv
dikast team import teams.csv --json >out/import.json
dikast team add Alan --email alan@example.org --mail-language fr
dikast team edit Ada --email lovelace@example.org
dikast team list --search ada --json >out/teams.json
refused off dikast mail send logins --yes --json
dikast mail setup "$(cat smtp.log)" --from cup@example.org --test-to me@example.org --json >out/setup.json
dikast mail send logins --team Ada --default-language es --dry-run --json >out/preview.json
jq -r .sample.to out/preview.json >out/recipient.txt
refused unconfirmed dikast mail send logins --json
dikast mail rate 1
dikast mail send announcement --subject 'We start at ten' 'Bring your login.' --yes --json >out/send.json
dikast mail cancel "$(jq -r '.mailings[0].id' out/send.json)"
dikast mail --json >out/status.json
dikast mail off
