# Sets up a forum, lets this machine post to it, and writes its page as static files.
me=$(dikast init --json | jq -r .node)
dikast forum allow forum "$me" 'My laptop' --json >out/allow.json
dikast forum list forum --json >out/forum.json
dikast forum site forum site --json >out/site.json
cp site/index.html out
