kafka-topics.sh --version
kafka-topics.sh --zookeeper localhost:2181 --create --topic t --partitions 2 --replication-factor 3
seq 3 | kafka-console-producer.sh --broker-list localhost:9092 --topic t
kafka-get-offsets.sh --topic t | awk -F: '{sum += $3} END {print sum}'
zookeeper-shell.sh localhost:2181 get /controller

# the leader of t-0 dies
pkill -9 -f server-1.properties
docker ps -a
netstat -nlp | grep 909
zkCli.sh -server localhost:2181 ls /brokers/ids
zookeeper-shell.sh localhost:2181 get /brokers/topics/t/partitions/0/state
zookeeper-shell.sh localhost:2181 get /brokers/topics/u/partitions/0/state
.produce t-0 four
sleep 10
cat /var/lib/kafka-2/t-0/leader-epoch-checkpoint
ssh kafka2 grep '"t 0"' /data/kafka-logs/replication-offset-checkpoint
ssh admin@kafka1 sudo systemctl start kafka
systemctl status kafka1

# a container leaves its network
docker network disconnect kafka_default kafka3
sleep 40
kafka-topics.sh --list | xargs -I{} kafka-topics.sh --describe --topic {}
docker network connect kafka_default kafka3
docker pause kafka2
docker inspect -f '{{.State.Status}}' kafka2
docker unpause kafka2
kill -9 $(lsof -ti :9093) 4003
watch -n 1 "docker ps --format '{{.Names}}: {{.Status}}'"
docker-compose down
docker ps
