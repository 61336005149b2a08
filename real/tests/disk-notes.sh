# The files of one broker with log.dirs=d1,d2 are damaged. `real/check` records this.
kafka-topics.sh --bootstrap-server localhost:9092 --create --topic t --replica-assignment 1
echo '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1],"log_dirs":["n1/d2"]}]}' > plan.json
kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --execute --reassignment-json-file plan.json
.produce t-0 a
.produce t-0 b
.produce t-0 c
sleep 10
docker kill kafka1
.files snapshot n1/d2
.files rm n1/d2/t-0
.files restore n1/d2
.files damage n1/d2/t-0/0.log batch 2 body
docker start kafka1
.consume t-0
.files fail n1/d2
sleep 15
kafka-topics.sh --bootstrap-server localhost:9092 --describe --topic t
docker stop kafka1
.files replace n1/d2
docker start kafka1
.produce t-0 d
.consume t-0
