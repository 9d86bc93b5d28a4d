# Moves the data directory to another drive, confirms that it is the only copy, and finalizes without a question.
contest
start old sage --contest week1 --lead 1 --guests 127.0.0.1:0
dikast team add Ada --data-dir old
dikast contest start --data-dir old
await old.log '"type":"block-committed"'
stop old
cp -R old new
export DIKAST_DATA_DIR=new
dikast repair --original --json >out/repair.json
start new sage --contest week1
dikast contest end
await new.log '"type":"contest-ended"'
dikast contest finalize
dikast backup out/term.dikast-backup --json >out/backup.json
