# Imports a list as a school's Excel saves it: Windows-1252, semicolons, a title, namesakes and IDs with leading zeros.
contest 'class: 9A' 'points_per_test: true'
printf '%b\r\n' 'Class list 9A;;;;;' ';;;;;' 'Last name;First name;Student ID;Class;Room;Date of birth' \
  'G\xf6del;Kurt;001906;9A;B12;28.04.2012' '"du Ch\xe2telet";\xc9milie ;001706;9A;B12;17.12.2011' \
  'Bernoulli;Johann;001667;9A;B14;06.08.2012' 'Bernoulli;Johann;001710;9A;B14;18.05.2012' ';;;;;' >9a.csv
export DIKAST_DATA_DIR=sage
dikast class new 9A
dikast class import 9A 9a.csv
start sage sage --contest week1 --lead 1 --guests 127.0.0.1:0
dikast contest start
await sage.log '"type":"block-committed"'
dikast mark kurt.godel A 80
dikast grades --out grades.csv
cut -d, -f1-9 grades.csv >out/grades.txt
until dikast board --json >board.json && grep -q '"9A"' board.json; do sleep 0.25; done
jq -c '[.board.rows[] | [.displayName, .rank, .category, .division]] | sort' board.json >out/board.txt
jq 'tostring | test("\"001906\"|28[.]04[.]2012")' board.json >out/private-columns-on-board.txt
